"""The platforms for which every locked package has a wheel. Others are refused before anything is installed."""

import platform
import sys

# As tags of wheels: pip refuses our wheel wherever none of them applies.
TAGS = ("macosx_11_0_arm64", "manylinux_2_28_aarch64", "manylinux_2_28_x86_64")
OLDEST_GLIBC = (2, 28)
COMPOSE = "run the portal with `docker compose up`"


def refusal(system: str, machine: str, libc: tuple[str, str]) -> str | None:
    """Return why the portal cannot be installed on a platform and what to do; None when it can."""
    if system == "win32":
        what, do = "Windows", f"Use WSL 2, or {COMPOSE}"
    elif (system, machine) == ("darwin", "x86_64"):
        what, do = "Intel Macs", f"On Apple silicon, use a Python for arm64, without Rosetta. Otherwise {COMPOSE}"
    elif (system, machine) not in (("darwin", "arm64"), ("linux", "x86_64"), ("linux", "aarch64")):
        what, do = f"{system} for {machine}", "Use Linux on x86-64 or arm64, or macOS on Apple silicon"
    elif system == "linux" and (libc[0] != "glibc" or tuple(map(int, libc[1].split(".")[:2])) < OLDEST_GLIBC):
        what, do = "Linux without glibc 2.28 or newer", f"Use another distribution, or {COMPOSE}"
    else:
        return None
    return (
        f"Anywhere's portal cannot be installed on {what}: some of its dependencies have no wheels there.\n"
        f'What to do: {do}. To install only the CLI: pip install "git+URL#subdirectory=platform"'
    )


def check() -> None:
    """Raise SystemExit with the reason when the portal cannot be installed on this machine."""
    if reason := refusal(sys.platform, platform.machine(), platform.libc_ver()):
        raise SystemExit(reason)
