/**
 * Records a coverage mark. Defined only while a simulation runs. Always use this form, which builds remove
 * (`dropLabels`):
 *
 * `SIMULATION: globalThis.chronikSometimes?.("the ISR shrinks");`
 */
declare var chronikSometimes: ((mark: string) => void) | undefined;
