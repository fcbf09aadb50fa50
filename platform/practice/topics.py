"""Simulated Kafka topics: a topic is only its name, its partitions, its replicas and its settings."""

from __future__ import annotations

from collections.abc import Sequence

from practice.cluster import SimulatedCluster
from practice.kinds import Obj
from practice.simulated import STDERR, STDOUT, SimulatedResult

SCRIPT, DECLARE = "/etc/kafka/settings/topics.sh", "/etc/kafka/settings/declare.sh"
INSTANCE = "app.kubernetes.io/instance"
PARTITIONS = 3
NOTE = "This topic is simulated, and has no records.\n"


def declare(cluster: SimulatedCluster, pod: Obj) -> None:
    """Apply the topics that a finished job of the Kafka chart declares; do nothing for any other pod."""
    container = pod["spec"]["containers"][0]
    if DECLARE not in (container.get("command") or ()):
        return
    topics, _ = _of_release(cluster, pod)
    text = next((one.get("value", "") for one in container.get("env") or () if one["name"] == "DECLARATIONS"), "")
    for words in map(str.split, text.splitlines()):
        if words[:1] == ["topic"]:
            name, partitions, replicas, *settings = words[1:]
            _change(topics.setdefault(name, _new(int(replicas))), int(partitions), settings)
    cluster.store.save_facts()


def answer(cluster: SimulatedCluster, pod: Obj, command: Sequence[str]) -> SimulatedResult | None:
    """Do what the chart's script for topics would; return None for any other command."""
    match command[command.index(SCRIPT) + 1 :] if SCRIPT in command else ():
        case ["list"]:
            topics, _ = _of_release(cluster, pod)
            return SimulatedResult(output=[(STDOUT, _line(name, topics[name])) for name in sorted(topics)])
        case ["delete", name]:
            _of_release(cluster, pod)[0].pop(name, None)
        case ["create" | "change" as verb, name, count, *settings] if count.isdecimal():
            topics, brokers = _of_release(cluster, pod)
            if refusal := _refusal(verb, name, topics.get(name), int(count)):
                return SimulatedResult(1, output=[(STDERR, f"{refusal}\n")])
            topic = topics.setdefault(name, _new(3 if brokers >= 3 else 1))
            _change(topic, int(count) or topic["partitions"] or PARTITIONS, settings)
        case _:
            return None
    cluster.store.save_facts()
    return SimulatedResult(output=[(STDOUT, NOTE)])


def _of_release(cluster: SimulatedCluster, pod: Obj) -> tuple[dict[str, Obj], int]:
    """Return the topics of a pod's release, and its number of brokers. A release that is installed again has none."""
    meta = pod["metadata"]
    release = (meta.get("labels") or {}).get(INSTANCE)
    for entry in cluster.store.each("statefulsets.apps", meta["namespace"]):
        if entry.labels.get(INSTANCE) == release:  # by name, the brokers come before dedicated controllers
            topics = cluster.store.facts.setdefault("topics", {}).setdefault(entry.uid, {})
            return topics, entry.obj()["spec"]["replicas"]
    return {}, 0


def _new(replicas: int) -> Obj:
    return {"partitions": 0, "replicas": replicas, "settings": {}}


def _refusal(verb: str, name: str, topic: Obj | None, partitions: int) -> str:
    if topic is None:
        return "" if verb == "create" else f"There is no topic {name}."
    if verb == "create":
        return f"Topic '{name}' already exists."
    if 0 < partitions < topic["partitions"]:
        return f"{name} has {topic['partitions']} partitions, and Kafka cannot remove any."
    return ""


def _change(topic: Obj, partitions: int, settings: Sequence[str]) -> None:
    topic["partitions"] = max(topic["partitions"], partitions)
    for setting in settings:
        key, is_set, value = setting.partition("=")
        if is_set:
            topic["settings"][key] = value
        else:
            topic["settings"].pop(key, None)


def _line(name: str, topic: Obj) -> str:
    settings = " ".join(f"{key}={value}" for key, value in sorted(topic["settings"].items()))
    return f"{name}\t{topic['partitions']}\t{topic['replicas']}\t{settings}\n"
