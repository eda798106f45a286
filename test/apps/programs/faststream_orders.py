"""Publishes each line to a replicated stream, and lists what its durable consumer has got."""

import asyncio
import os
import sys

from faststream.nats import JStream, NatsBroker

broker = NatsBroker(os.environ["NATS_URL"], logger=None)
received = set()


@broker.subscriber("orders", stream=JStream("orders", num_replicas=3), durable="shop", pull_sub=True)
async def handle(record: str):
    received.add(record)


async def main():
    await broker.start()
    while record := (await asyncio.to_thread(sys.stdin.readline)).strip():
        try:
            await broker.publish(record, "orders", stream="orders")
            async with asyncio.timeout(40):
                while record not in received:
                    await asyncio.sleep(0.1)
            print("records:", *received)
        except Exception as error:
            print("error:", repr(error))


asyncio.run(main())
