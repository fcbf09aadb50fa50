"""`make bench`: run the named benchmarks (default: all), print one line per result, fail on a missed goal."""

from __future__ import annotations

import importlib
import logging
import sys
import time
import traceback

from tests.support import embedded

BENCHES = (
    "first_screen",
    "services_list",
    "reverse_proxy",
    "watcher",
    "click_to_deployed",
    "alert_storm",
    "crash_notice",
    "logs",
    "metrics",
    "install_throughput",
    "kubernetes_client",
    "exec_memory",
    "first_use",
    "tunnel",
    "chart_repository",
    "catalogue_search",
)


def main(names: list[str]) -> int:
    """Return 0 when every goal was met."""
    for talkative in ("httpx2", "mail.log"):
        logging.getLogger(talkative).setLevel(logging.WARNING)  # results are printed, not each request
    embedded.start_servers()
    met = True
    for name in names or BENCHES:
        started = time.monotonic()
        try:
            for result in importlib.import_module(f"tests.bench.bench_{name}").measure():
                print(result.line(), flush=True)
                met = met and result.met
        except Exception:  # the other measurements still run
            print(f"✗ {name} could not be measured:", traceback.format_exc(), sep="\n", flush=True)
            met = False
        print(f"   ({name}: {time.monotonic() - started:.0f} s)", flush=True)
    return 0 if met else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
