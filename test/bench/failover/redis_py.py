"""redis-py without retries, so that each error is counted. It prints as test/explore/clients/defaults/main.ts does."""

import os
import sys
import threading
import time

import redis
from redis.backoff import NoBackoff
from redis.retry import Retry

threading.Thread(target=lambda: (sys.stdin.read(), os._exit(0))).start()
timeouts = {"socket_connect_timeout": 3, "socket_timeout": 10} if sys.argv[1:] else {}
client = redis.Redis.from_url(
    os.environ["BINDING_uri"], ssl_ca_data=os.environ["BINDING_ca_crt"], retry=Retry(NoBackoff(), 0), **timeouts
)
since = time.time()
print("pool-0 started", flush=True)
while True:
    try:
        client.set("load-redis-py", time.time_ns())
        print("pool-0 ok", round((time.time() - since) * 1000), flush=True)
        since = time.time() + 0.1
    except redis.RedisError as error:
        print("pool-0 error", *str(error).split(), flush=True)
    time.sleep(0.1)
