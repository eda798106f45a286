"""A Celery task. As a program, it sends one for each line, and lists the results."""

import os
import sys

from celery import Celery

app = Celery(broker=os.environ["REDIS_URL"], backend=os.environ["REDIS_URL"])
app.conf.broker_transport_options = app.conf.result_backend_transport_options = {"global_keyprefix": "celery:"}


@app.task(name="echo")
def echo(record):
    return record


if __name__ == "__main__":
    sent = []
    for line in sys.stdin:
        try:
            result = echo.delay(line.strip())
            result.get(timeout=30)
            sent.append(result.id)
            print("records:", *(app.backend.get_task_meta(each, cache=False)["result"] for each in sent))
        except Exception as error:
            print("error:", repr(error))
