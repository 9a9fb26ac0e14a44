#!/usr/bin/env python3
"""A counter in memory with one flaw or habit, which the argument names."""
import json
import sys
import threading

flaw = sys.argv[1]
total = 0
adds = 0


def send(src, dest, body):
    line = json.dumps({"src": src, "dest": dest, "body": body})
    print(line + ("}\r" if flaw == "odd-lines" else "\n"), end="", flush=True)


def outlive_the_loop():
    threading.main_thread().join()
    print("still here\n" * 50, file=sys.stderr, flush=True)
    threading.Event().wait()


if flaw == "loop-dies":
    threading.Thread(target=outlive_the_loop).start()

for line in sys.stdin:
    message = json.loads(line)
    me, body = message["dest"], message["body"]
    assert message["src"] != "seq-kv", "unexpected " + body["type"]
    if flaw.startswith("forwards") and me != "n0" and body["type"] != "init":
        send(message["src"], "n0", body)
        continue
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if body["type"] == "read":
        reply["value"] = total
    elif body["type"] == "add":
        adds += 1
        total += body["delta"] * (2 if flaw.endswith("doubles") else 1)
        if adds == 3 and flaw == "loop-dies":
            raise ValueError("\x1b[31mthe third add\x1b[0m\a")
        if adds == 3 and flaw == "dies-of-cas-ok":
            cas = {"type": "cas", "key": "k", "from": 0, "to": 1, "create_if_not_exists": True}
            send(me, "seq-kv", {**cas, "msg_id": 1})
            send(me, "seq-kv", {**cas, "msg_id": 2})
            continue
    send(me, message["src"], reply)
print("stdin has ended", file=sys.stderr)
