"""Advisory locks keep their numbers, since two versions of the portal run side by side during an upgrade."""

from __future__ import annotations

import pytest
from django.db import connection

from anywhere.lib.locks import lock_until_commit, try_lock_until_commit


@pytest.mark.django_db
@pytest.mark.parametrize("take", [lock_until_commit, try_lock_until_commit])
def test_the_number_of_a_lock_is_the_start_of_the_sha256_of_its_name(take):
    take("abc")
    with connection.cursor() as cursor:
        cursor.execute("SELECT classid, objid FROM pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid()")
        assert cursor.fetchall() == [(0xBA7816BF, 0x8F01CFEA)]
