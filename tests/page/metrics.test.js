// Gives /metrics to Prometheus's own parser and linter.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";
import { program, start } from "./harness.js";

test("promtool accepts the metrics, whatever a group is called", async (t) => {
  const promtool = program("PROMTOOL", "promtool");
  /** @param {string} input */
  const check = (input) => spawnSync(promtool, ["check", "metrics"], { input, encoding: "utf8" });
  const cluster = await start(t, "broker --topic orders:2");
  await cluster.produce("checkout", "orders", [{ value: "1" }, { value: "2" }]);
  const groups = ['a"} 1\nb', "a\\b", "a\\\\b", 'a\\"', "a\\\n", "end\\", "größe\r\t🔔"];
  await Promise.all(groups.map((group) => cluster.joinGroup("billing", group, "orders")));

  const metrics = await (await fetch(`${cluster.url}/metrics`)).text();
  assert.equal(new Set(metrics.match(/^kafka_consumergroup_members\{.*/gm)).size, groups.length);
  // Status 3 is advice on style: two of kafka_exporter's gauges end in _sum, and dashboards need these names.
  const { status, stderr } = check(metrics);
  assert.equal(status, 3, stderr);
  assert.deepEqual(stderr.match(/^\S+/gm), ["kafka_consumergroup_current_offset_sum", "kafka_consumergroup_lag_sum"]);
  assert.equal(check(metrics.replaceAll('\\"', '"')).status, 1, "promtool must notice a missing escape");
});
