"""Tests of the text of health messages."""

import pytest

from anywhere.kubernetes.health.sentences import shorten_start


def test_the_end_of_a_text_is_cut_between_words() -> None:
    assert shorten_start("one\n two   three", 20) == "one two three"
    assert shorten_start("alpha beta gamma delta", 15) == "… gamma delta"


@pytest.mark.parametrize("padding", range(0, 60, 3))
@pytest.mark.parametrize(
    "secret_text", ["password=Sup3rS3cretWord", "Authorization: Bearer Sup3rS3cretWord", "Sup3rS3cretWord"]
)
def test_a_cut_leaves_no_part_of_a_secret(padding: int, secret_text: str) -> None:
    text = shorten_start(f"{'x' * 30} {secret_text} {'y' * padding}", 70)
    whole = secret_text if secret_text == "Sup3rS3cretWord" else ""  # a bare word is not recognizable as a secret
    assert "3cretWord" not in text.replace(whole or "nothing", "")
