import { matchesSnapshot } from './snapshot';

matchesSnapshot('airflow');
