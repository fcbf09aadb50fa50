"""Two beats send each task once."""

from celery import Celery

from anywhere.web.beat_interval import Every
from anywhere.web.beat_scheduler import SharedScheduler
from tests.support.waiting import wait_for


def test_one_of_two_beats_sends_a_task_and_the_other_takes_over(tmp_path):
    app = Celery(broker="memory://", set_as_current=False)
    first, second = (SharedScheduler(app, lazy=True) for _ in range(2))

    def sends(beat, seconds):
        entry = beat.Entry(f"{tmp_path}-{seconds}", "sweep", schedule=Every(seconds), app=app)
        return beat.apply_async(entry, advance=False) is not None

    assert [sends(first, 3600), sends(second, 3600), sends(first, 2)] == [True, False, True]
    wait_for(lambda: sends(second, 2))
