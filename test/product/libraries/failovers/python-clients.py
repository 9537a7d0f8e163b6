"""A process of redis-py clients. It does what node-clients.ts does."""

import itertools
import json
import logging
import sys
import threading
import time

import redis

HOST = "127.0.0.1"
ROUND_INTERVAL_SECONDS = 0.05
# The client of Redis Cluster logs every error with its stack.
logging.disable()


def connect(mode, options, ports):
    """Returns the client for writes and the one for reads."""
    if mode == "Sentinel":
        sentinel = redis.Sentinel([(HOST, port) for port in ports], **options)
        return sentinel.master_for("mymaster"), sentinel.slave_for("mymaster")
    if mode == "Cluster":
        nodes = [redis.cluster.ClusterNode(HOST, port) for port in ports]
        client = redis.RedisCluster(startup_nodes=nodes, **options)
    else:
        client = redis.Redis(HOST, ports[1], **options)
    return client, client


def work(key, mode, options, ports, library):
    def say(text):
        sys.stdout.write(f"{key} {text}\n")
        sys.stdout.flush()

    writer = reader = None
    for number in itertools.count(1):
        try:
            if not writer:
                writer, reader = connect(mode, options, ports)
            writer.sadd(key, number)
            say(f"wrote {number}")
            reader.scard(key)
            say("read")
        except Exception as error:
            say(f"failed {error!r}")
            # Depending on when a node fails, version 4.3 can never refresh its slots again.
            if isinstance(error, redis.exceptions.RedisClusterException):
                writer = None
        time.sleep(ROUND_INTERVAL_SECONDS)


# stdin closes even if the test is killed, so this process never outlives it.
for line in sys.stdin:
    threading.Thread(target=work, kwargs=json.loads(line), daemon=True).start()
