"""Starts a broker, prints its process id and the milliseconds to ready, and waits to be killed."""

import sys
import time

import bellwether

began = time.perf_counter()
broker = bellwether.start()
print(broker.pid, round((time.perf_counter() - began) * 1000), flush=True)
sys.stdin.read()
