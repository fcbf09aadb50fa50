"""Runs before an upgrade that would otherwise leave the Service without a primary.

prepare.py label POD      the Service is about to select by Patroni's label, which this primary lacks
prepare.py keep POD…      only these servers stay: switches over to the first of them that follows the primary
"""

import sys

import cluster


def keep(staying: list[str]) -> None:
    """Make one of these servers the primary, or exit with the reason."""
    if (leader := cluster.leader()) in staying:
        return
    streaming = cluster.streaming()
    target = next((pod for pod in staying if pod in streaming), None)
    if target and cluster.switch_over(
        leader, target, lambda: cluster.members().get(target, {}).get("role") == "primary", 120
    ):
        return
    sys.exit(f"{leader} is the primary and cannot be removed: none of {', '.join(staying)} can take over.")


if __name__ == "__main__":
    if sys.argv[1] == "label":
        cluster.patch(f"pods/{sys.argv[2]}", labels={cluster.ROLE_LABEL: "primary"})
    else:
        keep(sys.argv[2:])
