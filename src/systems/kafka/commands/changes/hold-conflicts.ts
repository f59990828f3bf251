import { FindHoldConflicts, loginRuleConflicts } from '../../../../core/changes/held-server';

const SECURITY_SETTINGS = /^(listener|sasl\.|ssl\.|authorizer\.|allow\.everyone|super\.users)/;

/** Users and ACLs are in the metadata log. The listeners and the super users are in the files of each member. */
export const kafkaHoldConflicts: FindHoldConflicts = (before, after) =>
  ['server.properties', 'controller.properties'].flatMap((file) =>
    loginRuleConflicts(before, after, file, SECURITY_SETTINGS),
  );
