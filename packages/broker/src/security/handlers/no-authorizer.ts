import { errorCodes } from "@chronik/kafka-protocol";

/** The error of the ACL APIs without an authorizer, as in Kafka. */
export const NO_AUTHORIZER = {
  errorCode: errorCodes.SECURITY_DISABLED,
  errorMessage: "there is no authorizer, so all operations are allowed; set authorizer.class.name to use ACLs",
} as const;
