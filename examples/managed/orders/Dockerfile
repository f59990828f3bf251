FROM docker.io/library/python:3.15-slim
COPY requirements.txt orders.py /app/
RUN pip install --no-cache-dir --requirement /app/requirements.txt
USER 1000
CMD ["python3", "/app/orders.py"]
