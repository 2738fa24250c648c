"""kcat as a client program that follows ../README.md. It writes to a single partition, so each has its own process.

KCAT is the command. It reads one record per line: the key, a tab, the value.
"""

import base64
import json
import os
import re
import subprocess
import sys
import threading
import time
from argparse import Namespace
from pathlib import Path

sys.path.append(str(Path(__file__).parent.parent))

import contract

KCAT = os.environ["KCAT"]
# kcat prints librdkafka's description of the error code, and then the details, if any.
ERROR = re.compile(r"% (?:ERROR|Delivery failed for message): ((?:Local|Broker): [^:\n]+):? ?(.*)")
DELIVERED = re.compile(rb"Message delivered to partition (\d+) \(offset (-?\d+)\)")


def command(args: Namespace) -> list[str]:
    settings = contract.librdkafka_login(args)
    if args.mechanism == "OAUTHBEARER":
        # kcat takes no token, but librdkafka can make an unsigned one with the same claims.
        claims = json.loads(base64.urlsafe_b64decode(args.password.split(".")[1] + "=="))
        settings["enable.sasl.oauthbearer.unsecure.jwt"] = "true"
        settings["sasl.oauthbearer.config"] = f"principal={claims['sub']} scope={claims['scope']}"
    return [KCAT, "-b", args.bootstrap, *(f"-X{name}={value}" for name, value in settings.items())]


def kcat(args, *more, **streams):
    return subprocess.Popen([*command(args), "-X", "reconnect.backoff.max.ms=200", *more], **streams)


def attempt(args: Namespace) -> None:
    writer = kcat(args, "-P", "-t", args.topic, stdin=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
    writer.stdin.write("attempt\n")
    writer.stdin.close()
    for line in writer.stderr:
        if error := ERROR.match(line):
            contract.refused(error[1], error[2])
            writer.kill()
            break
    writer.wait()


def produce(args):
    idempotent = args.idempotence == "on"
    writers = [
        kcat(args, "-P", "-t", args.topic, "-p", str(partition), "-K", "\t", "-z", args.compression, "-vvv",
             "-X", "acks=all", "-X", "linger.ms=5", "-X", "message.timeout.ms=60000", "-X", "retry.backoff.ms=20",
             "-X", f"queue.buffering.max.messages={contract.MAX_PENDING // args.partitions}",
             "-X", f"enable.idempotence={str(idempotent).lower()}",
             # Without idempotence, a retried record must not overtake another one.
             *([] if idempotent else ["-X", "max.in.flight.requests.per.connection=1"]),
             stdin=subprocess.PIPE, stderr=subprocess.PIPE)
        for partition in range(args.partitions)
    ]
    lock = threading.Lock()
    heard = 0

    def hear(partition, stderr):
        nonlocal heard
        # Delivery reports of a partition arrive in the order of its records.
        number = partition
        for line in stderr:
            delivered = DELIVERED.search(line)
            with lock:
                if delivered:
                    heard += 1
                    contract.tell("acknowledged", number, int(delivered[1]), int(delivered[2]))
                    sys.stdout.flush()
                    number += args.partitions
                elif not line.startswith(b"%"):
                    sys.stderr.buffer.write(line)

    hearing = [threading.Thread(target=hear, args=(i, writer.stderr)) for i, writer in enumerate(writers)]
    for thread in hearing:
        thread.start()
    # kcat only checks for delivery reports after reading a record, so late ones do not arrive while it waits at a
    # gate. It therefore gets the records before the second gate slowly while many reports are missing.
    pace = contract.Pace(args, even=True)
    for record in contract.records(args):
        late = record.number < args.second_gate and record.number - heard > args.records // 20
        while (ahead := pace.ahead(record.number) or late * 0.01) > 0:
            late = False
            for writer in writers:
                writer.stdin.flush()
            time.sleep(ahead)
        writers[record.partition].stdin.write(record.key + b"\t" + record.value + b"\n")
    for writer in writers:
        writer.stdin.close()
    for thread in hearing:
        thread.join()
    codes = [writer.wait() for writer in writers]
    if any(codes):
        sys.exit(f"kcat exited with {codes}")


def consume(args):
    told = contract.until_told()
    # List the partitions, and query where each starts and ends.
    listed = json.loads(subprocess.check_output([*command(args), "-L", "-J", "-t", args.topic]))
    partitions = [p["partition"] for topic in listed["topics"] if topic["topic"] == args.topic
                  for p in topic["partitions"]]
    for partition in sorted(partitions):
        ends = []
        for at in (-2, -1):
            said = subprocess.check_output([*command(args), "-Q", "-t", f"{args.topic}:{partition}:{at}"])
            ends.append(int(re.search(rb"offset (-?\d+)", said)[1]))
        contract.in_range(partition, *ends)
    reader = kcat(args, "-C", "-t", args.topic, "-o", "beginning", "-J", "-u", "-q", "-X", "fetch.wait.max.ms=50",
                  stdout=subprocess.PIPE, stdin=subprocess.DEVNULL)
    threading.Thread(target=lambda: (told.wait(), reader.terminate()), daemon=True).start()
    for line in reader.stdout:
        message = json.loads(line)
        flat = message.get("headers", [])
        headers = [(name, value.encode()) for name, value in zip(flat[::2], flat[1::2])]
        contract.read(message["partition"], message["offset"], message["key"].encode(), message["payload"].encode(),
                      headers)
        sys.stdout.flush()
    reader.wait()
    if not told.is_set():
        sys.exit(f"kcat exited with {reader.returncode}")


def main():
    args = contract.arguments()
    said = subprocess.run([KCAT, "-V"], capture_output=True, text=True, check=False).stdout
    found = re.search(r"Version (\S+).*librdkafka (\S+)", said)
    contract.tell("versions", f"kcat {found[1]}, librdkafka {found[2]}")
    {"produce": produce, "consume": consume, "attempt": attempt}[args.mode](args)
    contract.finish()


main()
