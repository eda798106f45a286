"""Stores each line through redis-py's Sentinel client."""

import os
import sys

from redis import RedisError
from redis.sentinel import Sentinel

password = os.environ["PASSWORD"]
sentinel = Sentinel([(os.environ["SENTINEL"], 26379)], sentinel_kwargs={"password": password})
master = sentinel.master_for(os.environ["MASTER"], password=password, decode_responses=True)

for line in sys.stdin:
    try:
        master.sadd("redis-py", line.strip())
        print("records:", *master.smembers("redis-py"))
    except RedisError as error:
        print("error:", repr(error))
