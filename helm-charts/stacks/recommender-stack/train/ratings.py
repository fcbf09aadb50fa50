"""Reads ratings.csv (userId, movieId, rating) and movies.csv (movieId, title) from the volume or the object store."""

import io
import os
import sys
import urllib.request
import zipfile
from pathlib import Path

import boto3
import pandas as pd

FILES = {"movies.csv": ["movieId", "title"], "ratings.csv": ["userId", "movieId", "rating"]}
VOLUME = Path("/data")


def read(name: str) -> pd.DataFrame:
    """Return one of the files. A store without ratings is filled from the zip archive at RATINGS_URL."""
    if (VOLUME / name).exists():
        return pd.read_csv(VOLUME / name, usecols=FILES[name]).dropna()
    store, bucket = boto3.client("s3"), os.environ["S3_BUCKET"]
    if not store.list_objects_v2(Bucket=bucket, Prefix="ratings/ratings.csv").get("Contents"):
        for file, content in download(os.environ.get("RATINGS_URL", "")).items():
            store.put_object(Bucket=bucket, Key=f"ratings/{file}", Body=content)
    try:
        return pd.read_csv(store.get_object(Bucket=bucket, Key=f"ratings/{name}")["Body"], usecols=FILES[name]).dropna()
    except store.exceptions.NoSuchKey:
        sys.exit(f"Upload {name} to ratings/ in the bucket {bucket}.")


def download(url: str) -> dict[str, bytes]:
    """Return the files of a zip archive by name, its terms of use among them."""
    try:
        with urllib.request.urlopen(url, timeout=60) as response:
            archive = zipfile.ZipFile(io.BytesIO(response.read()))
    except (OSError, ValueError, zipfile.BadZipFile) as error:
        sys.exit(
            f"Cannot download RATINGS_URL ({error}). Upload {' and '.join(FILES)} to ratings/ in the object store."
        )
    paths = {Path(path).name: path for path in archive.namelist()}
    return {name: archive.read(paths[name]) for name in ("README.txt", *FILES) if name in paths}
