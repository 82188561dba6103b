/** Hides the warning that Node.js prints for a harmless negative timeout in KafkaJS 2.2.4. Others still appear. */
export function hideKafkaJsWarning(): void {
  const listeners = process.listeners("warning");
  process.removeAllListeners("warning").on("warning", (warning) => {
    if (warning.name === "TimeoutNegativeWarning" && warning.stack?.includes("kafkajs")) return;
    for (const listener of listeners) listener(warning);
  });
}
