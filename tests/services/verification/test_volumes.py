"""Which volumes the suite may fill."""

from __future__ import annotations

import pytest

from services.verification.rules import volumes

GIB = 2**30
OTHERS = """\
700 600 0:52 / / ro,relatime master:1 - overlay overlay rw
702 700 8:1 /var/lib/kubelet/pods/1/etc-hosts /etc/hosts rw,relatime - ext4 /dev/sda1 rw
"""


def inspected(mount: str, kibibytes: int = 996_780) -> str:
    return f"Filesystem 1024-blocks Used Available Capacity Mounted on\nx {kibibytes} 24 9 1% /data\n{OTHERS}{mount}\n"


@pytest.mark.parametrize(
    ("text", "why"),
    [
        (inspected("701 700 8:16 / /data rw,relatime - ext4 /dev/sdb rw"), ""),
        (inspected("701 700 8:16 / /data rw,relatime shared:3 master:2 - xfs /dev/sdb rw"), ""),
        (inspected("701 700 8:16 /local-path/pvc-1 /data rw - ext4 /dev/sdb rw"), volumes.SHARED),
        (inspected("701 700 8:1 / /data rw - ext4 /dev/sda1 rw"), volumes.SHARED),
        (inspected("701 700 0:60 / /data rw - nfs4 files:/pvc-1 rw"), volumes.SHARED),
        (inspected("701 700 8:16 / /data rw - ext4 /dev/sdb rw", 2_000_000), volumes.OTHER_SIZE),
        (inspected("701 700 8:16 / /data rw - ext4 /dev/sdb rw", 500_000), volumes.OTHER_SIZE),
        ("", volumes.SHARED),
    ],
)
def test_only_a_whole_file_system_of_the_size_of_its_claim_is_filled(text: str, why: str) -> None:
    assert volumes.why_not_filled(text, GIB) == why
