import json
import os
import random
import threading
import time
from concurrent.futures import ThreadPoolExecutor

import boto3
import redis
from botocore.config import Config
from redis.backoff import NoBackoff
from redis.retry import Retry

# Every member Region: the one that is lost does not answer, and one that has just returned may still name itself.
REGIONS = ["us-east-1", "us-west-2"]
NAME = "/failover/sessions/endpoint"
# The login. It travels only over TLS, whatever the parameter says.
USER, PASSWORD = os.environ.get("CACHE_USER"), os.environ.get("CACHE_PASSWORD")
# People can write the parameter, so it must not decide which host gets the login.
HOSTS = os.environ.get("CACHE_HOSTS", ".cache.amazonaws.com").split(",")
QUICK = Config(connect_timeout=1, read_timeout=1, retries={"total_max_attempts": 1})
stores = [boto3.client("ssm", region_name=region, config=QUICK) for region in REGIONS]


def address(value):
    """In cluster mode the parameter has `configuration` in place of `primary`."""
    return value.get("configuration") or value["primary"], value["port"]


def is_ours(host):
    return any(host.endswith(each) if each.startswith(".") else host == each for each in HOSTS)


def published(store):
    try:
        values = [json.loads(found["Value"]) for found in store.get_parameters(Names=[NAME])["Parameters"]]
        return [value for value in values if epoch(value) and is_ours(address(value)[0])]
    except Exception:  # This Region is lost, or what it publishes is no endpoint: the others count.
        return []


def epoch(value):
    """An epoch is a pair: the counter decides, then the name of the Region."""
    return value["epoch"]["counter"], value["epoch"]["region"]


def connect(value):
    host, port = address(value)
    # A command fails after a second, and is not sent again.
    return (redis.RedisCluster if "configuration" in value else redis.Redis)(
        host=host, port=port,
        username=USER, password=PASSWORD, ssl=bool(value["tls"] or PASSWORD), ssl_check_hostname=True,
        socket_connect_timeout=1, socket_timeout=1, retry=Retry(NoBackoff(), 0),
    )


endpoint = client = None
next_read = 0.0
following = threading.Lock()


def follow():
    """Moves to the newest endpoint. Reads about once a second at most, and not in step with other clients."""
    global endpoint, client, next_read
    if time.monotonic() < next_read or not following.acquire(blocking=False):
        return
    try:
        next_read = time.monotonic() + random.uniform(0.75, 1.25)
        with ThreadPoolExecutor() as pool:
            values = [value for found in pool.map(published, stores) for value in found]
        newest = max(values + ([endpoint] if endpoint else []), key=epoch, default=None)
        if newest is None:
            raise redis.ConnectionError(f"no Region of {REGIONS} gave an endpoint of {HOSTS} in {NAME}")
        if endpoint is None or address(newest) != address(endpoint):
            old, client = client, connect(newest)
            if old:
                old.close()
        endpoint = newest
    finally:
        following.release()


def send(*command):
    """Any failure may mean that the primary moved: a timeout, a lost connection, READONLY. The caller decides about its write."""
    # After a separation or a restore the old cluster may still take writes: then no failure reveals the new one.
    if time.monotonic() > next_read + 60:
        threading.Thread(target=follow, daemon=True).start()
    try:
        return client.execute_command(*command)
    except (redis.RedisError, redis.exceptions.RedisClusterException) as error:
        if isinstance(error, redis.ReadOnlyError) and isinstance(client, redis.Redis):
            # After a failover within the Region the same name points to another node.
            client.connection_pool.disconnect(inuse_connections=False)
        follow()
        raise


follow()
