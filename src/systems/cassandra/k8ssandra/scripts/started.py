# Waits until the operator has started all members for the first time. Only then does it create the superuser with which the setup Job logs in.
#
# Environment: CLUSTER, and that of common.py.
from common import *


def check_started():
    cluster = api('GET', 'apis/k8ssandra.io/v1alpha1', 'k8ssandraclusters', env['CLUSTER']) or {}
    if not any((each['type'], each['status']) == ('CassandraInitialized', 'True') for each in cluster.get('status', {}).get('conditions', [])):
        raise Waiting('the operator has not started all members')


until(check_started, 3 * PAUSE)
