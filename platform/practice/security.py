"""Pod Security admission as set by namespace labels, with Kubernetes' own messages."""

from __future__ import annotations

from collections.abc import Iterator

from practice.kinds import Obj

LABEL = "pod-security.kubernetes.io/enforce"
_CAPABILITIES = {
    "AUDIT_WRITE",
    "CHOWN",
    "DAC_OVERRIDE",
    "FOWNER",
    "FSETID",
    "KILL",
    "MKNOD",
    "NET_BIND_SERVICE",
    "SETFCAP",
    "SETGID",
    "SETPCAP",
    "SETUID",
    "SYS_CHROOT",
}
_SYSCTLS = {
    "kernel.shm_rmid_forced",
    "net.ipv4.ip_local_port_range",
    "net.ipv4.ip_local_reserved_ports",
    "net.ipv4.ip_unprivileged_port_start",
    "net.ipv4.ping_group_range",
    "net.ipv4.tcp_fin_timeout",
    "net.ipv4.tcp_keepalive_intvl",
    "net.ipv4.tcp_keepalive_probes",
    "net.ipv4.tcp_keepalive_time",
    "net.ipv4.tcp_rmem",
    "net.ipv4.tcp_syncookies",
    "net.ipv4.tcp_wmem",
}
_PROFILES: tuple[tuple[str, str, set[str]], ...] = (
    ("seccompProfile", "seccompProfile", {"RuntimeDefault", "Localhost"}),
    ("appArmorProfile", "forbidden AppArmor profile", {"RuntimeDefault", "Localhost"}),
    ("seLinuxOptions", "seLinuxOptions", {"container_t", "container_init_t", "container_kvm_t", "container_engine_t"}),
    ("procMount", "procMount", {"Default"}),
)
_VOLUMES = {
    "configMap",
    "csi",
    "downwardAPI",
    "emptyDir",
    "ephemeral",
    "image",
    "persistentVolumeClaim",
    "projected",
    "secret",
    "name",
}


def violations(spec: Obj, level: str) -> str:
    """Return why a pod breaks the level (`baseline`, `restricted`), empty when it does not."""
    found = list(_baseline(spec)) if level in ("baseline", "restricted") else []
    if level == "restricted":  # its capabilities rule replaces the baseline rule
        found = [why for why in found if not why.startswith("non-default capabilities")] + list(_restricted(spec))
    return ", ".join(found)


def _containers(spec: Obj) -> list[Obj]:
    return [*(spec.get("containers") or []), *(spec.get("initContainers") or [])]


def _names(containers: list[Obj]) -> str:
    names = ", ".join(f'"{c["name"]}"' for c in containers)
    return f"container{'s' if len(containers) > 1 else ''} {names}"


def _baseline(spec: Obj) -> Iterator[str]:
    for field in ("hostNetwork", "hostPID", "hostIPC"):
        if spec.get(field):
            yield f"host namespaces ({field}=true)"
    paths = [v["name"] for v in spec.get("volumes") or [] if "hostPath" in v]
    if paths:
        quoted = ", ".join(f'"{path}"' for path in paths)
        yield f"hostPath volumes (volume{'s' if len(paths) > 1 else ''} {quoted})"
    everyone = _containers(spec)
    if bad := [c for c in everyone if (c.get("securityContext") or {}).get("privileged")]:
        yield f"privileged ({_names(bad)} must not set securityContext.privileged=true)"
    if bad := [c for c in everyone if any(p.get("hostPort") for p in c.get("ports") or [])]:
        yield f"hostPort ({_names(bad)} uses hostPorts)"
    if added := sorted({one for c in everyone for one in _caps(c).get("add") or ()} - _CAPABILITIES):
        bad = [c for c in everyone if set(_caps(c).get("add") or ()) & set(added)]
        yield (
            f"non-default capabilities ({_names(bad)} must not include {_quoted(added)} in "
            "securityContext.capabilities.add)"
        )
    sysctls = [one["name"] for one in (spec.get("securityContext") or {}).get("sysctls") or []]
    if forbidden := [name for name in sysctls if name not in _SYSCTLS]:
        yield f"forbidden sysctls ({', '.join(forbidden)})"
    for field, reason, allowed in _PROFILES:
        yield from _profile(spec, field, reason, allowed)


def _quoted(words: list[str]) -> str:
    return ", ".join(f'"{word}"' for word in words)


def _profile(spec: Obj, field: str, reason: str, allowed: set[str]) -> Iterator[str]:
    """Yield where the pod or its containers set a security context field, or its type, to a forbidden value."""

    def value(owner: Obj) -> str:
        found = (owner.get("securityContext") or {}).get(field)
        return str(found.get("type") or "" if isinstance(found, dict) else found or "")

    setters = ["pod"] if value(spec) and value(spec) not in allowed else []
    bad = [c for c in _containers(spec) if value(c) and value(c) not in allowed]
    setters += [_names(bad)] if bad else []
    if setters:
        values = sorted({value(one) for one in (spec, *bad)} - allowed - {""})
        yield f"{reason} ({' and '.join(setters)} must not set securityContext.{field} to {_quoted(values)})"


def _caps(container: Obj) -> Obj:
    return (container.get("securityContext") or {}).get("capabilities") or {}


def _own(spec: Obj, container: Obj, field: str) -> object:
    own = (container.get("securityContext") or {}).get(field)
    return own if own is not None else (spec.get("securityContext") or {}).get(field)


def _restricted(spec: Obj) -> Iterator[str]:
    everyone = _containers(spec)
    if bad := [c for c in everyone if (c.get("securityContext") or {}).get("allowPrivilegeEscalation") is not False]:
        yield (
            f"allowPrivilegeEscalation != false ({_names(bad)} must set securityContext.allowPrivilegeEscalation=false)"
        )
    details = []
    if bad := [c for c in everyone if "ALL" not in (_caps(c).get("drop") or ())]:
        details.append(f'{_names(bad)} must set securityContext.capabilities.drop=["ALL"]')
    if bad := [c for c in everyone if set(_caps(c).get("add") or ()) - {"NET_BIND_SERVICE"}]:
        added = sorted({one for c in bad for one in _caps(c)["add"]} - {"NET_BIND_SERVICE"})
        details.append(f"{_names(bad)} must not include {_quoted(added)} in securityContext.capabilities.add")
    if details:
        yield f"unrestricted capabilities ({'; '.join(details)})"
    if kinds := [str(v["name"]) for v in spec.get("volumes") or [] if set(v) - _VOLUMES and "hostPath" not in v]:
        yield f"restricted volume types (volumes {', '.join(kinds)})"
    if bad := [c for c in everyone if _own(spec, c, "runAsNonRoot") is not True]:
        yield f"runAsNonRoot != true (pod or {_names(bad)} must set securityContext.runAsNonRoot=true)"
    if bad := [c for c in everyone if _own(spec, c, "runAsUser") == 0]:
        yield f"runAsUser=0 (pod or {_names(bad)} must not set runAsUser=0)"
    if bad := [c for c in everyone if not _own(spec, c, "seccompProfile")]:
        yield (
            f'seccompProfile (pod or {_names(bad)} must set securityContext.seccompProfile.type to "RuntimeDefault" '
            'or "Localhost")'
        )
