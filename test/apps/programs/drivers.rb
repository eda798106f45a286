# Ruby's pg takes the server's CA from the variables of libpq.
require 'pg'

connection = PG.connect(File.read("#{ENV.fetch('BINDING')}/base-uri"))
puts connection.exec('SELECT name FROM records').column_values(0).join(' ')
