#!/usr/bin/env bash
# Fetches the programs of the gallery that Debian lacks.
set -euo pipefail
own=$LAB/gallery
cmp -s "$0" "$own/done" && exit
echo "unpacking into $own: MinIO and MongoDB from conda-forge, and Python packages from PyPI" >&2
rm -rf "$own"
micromamba create -qy -p "$own/conda" --override-channels -c conda-forge minio-server=2025.01.20.14.49.07 mongodb=8.3.7
pip install -q --target "$own/python" django==5.2.20 gunicorn==27.0.1 psycopg2-binary==2.9.13 celery==5.7.0 minio==7.2.20 grpcio==1.86.1 \
  fastapi==0.170.4 uvicorn==0.58.0 pymongo==4.20.3 requests==2.34.2 opentelemetry-{sdk,exporter-otlp-proto-http}==1.46.2
cp "$0" "$own/done"
