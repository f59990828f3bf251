# The applications of examples/shop on official images, with a target for each. The context is conformance/images.
ARG FLINK
ARG SPARK

FROM docker.io/library/python:3.13-slim AS shop
COPY shop/requirements.txt /tmp/
RUN pip install --no-cache-dir --requirement /tmp/requirements.txt
COPY shop/web /app
# cdk8s-plus makes the root file system read-only, and Celery and gunicorn write temporary files.
ENV PYTHONPATH=/app PYTHONUNBUFFERED=1 DJANGO_SETTINGS_MODULE=settings TMPDIR=/dev/shm
USER 1000:1000
CMD ["python3", "-m", "gunicorn", "--bind=:8000", "--no-control-socket", "django.core.wsgi:get_wsgi_application()"]

FROM docker.io/library/node:26-slim AS shop-mailer
COPY shop/mailer /app
RUN npm ci --prefix /app --omit=optional --ignore-scripts --no-audit --no-fund
USER 1000:1000
CMD ["node", "/app/mailer.cjs"]

FROM ${FLINK} AS flink

FROM docker.io/library/maven:3-eclipse-temurin-21 AS jars
COPY shop/sales /sales
COPY --from=flink /opt/flink/lib /flink
RUN mvn --batch-mode --quiet --file=/sales/pom.xml dependency:copy-dependencies -DoutputDirectory=/jars -DincludeScope=runtime \
  && javac --release 17 -nowarn -proc:none -cp '/jars/*:/flink/*' -d /classes /sales/Sales.java \
  && jar --create --file=/jars/sales.jar --main-class=Sales -C /classes . \
  && rm -f /jars/slf4j-api-*.jar

FROM flink AS shop-sales
COPY --from=jars /jars /opt/flink/usrlib

FROM ${SPARK} AS shop-report
COPY --from=jars /jars/postgresql-*.jar /opt/spark/jars/
COPY shop/report /app

FROM docker.io/library/python:3.13-slim AS shop-forecast
COPY jax/requirements.txt /tmp/jax.txt
COPY shop/requirements.txt /tmp/shop.txt
RUN pip install --no-cache-dir --requirement /tmp/jax.txt --constraint /tmp/shop.txt psycopg psycopg-binary
COPY shop/forecast /app
USER 1000:1000
