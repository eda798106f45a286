"""Stores an order through vtgate for each line."""
import os
import sys

import pymysql

for line in sys.stdin:
    try:
        with pymysql.connect(
            host="gate-client.vitess.svc", user="vitess", password=os.environ["PASSWORD"], database="commerce", autocommit=True
        ) as connection, connection.cursor() as cursor:
            cursor.execute("CREATE TABLE IF NOT EXISTS orders (name VARCHAR(64) PRIMARY KEY)")
            cursor.execute("REPLACE INTO orders VALUES (%s)", [line.strip()])
            cursor.execute("SELECT name FROM orders")
            print("records:", *(name for (name,) in cursor.fetchall()))
    except pymysql.MySQLError as error:
        print("error:", repr(error))
