# Rails' Active Record with a join table, which has no primary key. It stores a tagged post for each line.
require 'active_record'

$stdout.sync = true
ActiveRecord::Base.establish_connection
ActiveRecord::Schema.define do
  create_table(:posts) { |table| table.string :title }
  create_table(:tags) { |table| table.string :name }
  create_join_table :posts, :tags
end
ActiveRecord::Base.connection_pool.release_connection

class Tag < ActiveRecord::Base
  has_and_belongs_to_many :posts
end

class Post < ActiveRecord::Base
  has_and_belongs_to_many :tags
end

$stdin.each_line do |line|
  # As Rails does around each request.
  ActiveRecord::Base.connection_pool.with_connection do
    tag = Tag.find_or_create_by!(name: 'new')
    Post.create!(title: line.strip, tags: [tag])
    puts "records: #{tag.posts.pluck(:title).join(' ')}"
  end
rescue ActiveRecord::ActiveRecordError, Mysql2::Error => e
  puts "error: #{e.inspect}"
end
