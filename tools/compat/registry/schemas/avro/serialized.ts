/**
 * Schemas as serializers sent them: Confluent's for Java (8.3.1), Python (2.16.2), Go and JavaScript, and the registry
 * client for KafkaJS. Each group stems from one schema or from similar data.
 */
export const SERIALIZED: readonly (readonly string[])[] = [
  [
    // Python sends the file as it is.
    '{\n  "namespace": "shop.orders", "name": "Order", "type": "record", "doc": "An order – with \\"quotes\\" & <tags>",\n  "aliases": ["Purchase"],\n  "fields": [\n    {"name": "id", "type": {"logicalType": "uuid", "type": "string"}},\n    {"name": "total", "type": {"type": "record", "name": "Money", "namespace": "shop", "fields": [\n      {"name": "amount", "type": {"scale": 2, "precision": 9, "logicalType": "decimal", "type": "bytes"}},\n      {"name": "currency", "type": {"type": "enum", "name": "Currency", "symbols": ["EUR", "USD"], "default": "EUR"}}]}},\n    {"name": "tax", "type": ["null", "shop.Money"], "default": null, "doc": "Absent if exempt"},\n    {"name": "rate", "type": "double", "default": 1.0, "aliases": ["factor"], "owner": "billing"},\n    {"name": "labels", "type": {"type": "map", "values": {"type": "string"}}, "default": {}},\n    {"name": "at", "type": {"type": "long", "logicalType": "timestamp-millis"}, "order": "descending"}\n  ]\n}',
    // Java prints the parsed schema.
    '{"type":"record","name":"Order","namespace":"shop.orders","doc":"An order – with \\"quotes\\" & <tags>","fields":[{"name":"id","type":{"type":"string","logicalType":"uuid"}},{"name":"total","type":{"type":"record","name":"Money","namespace":"shop","fields":[{"name":"amount","type":{"type":"bytes","scale":2,"precision":9,"logicalType":"decimal"}},{"name":"currency","type":{"type":"enum","name":"Currency","symbols":["EUR","USD"],"default":"EUR"}}]}},{"name":"tax","type":["null","shop.Money"],"doc":"Absent if exempt","default":null},{"name":"rate","type":"double","default":1.0,"aliases":["factor"],"owner":"billing"},{"name":"labels","type":{"type":"map","values":"string"},"default":{}},{"name":"at","type":{"type":"long","logicalType":"timestamp-millis"},"order":"descending"}],"aliases":["Purchase"]}',
    // KafkaJS prints the parsed JSON, in which 1.0 becomes 1.
    '{"namespace":"shop.orders","name":"Order","type":"record","doc":"An order – with \\"quotes\\" & <tags>","aliases":["Purchase"],"fields":[{"name":"id","type":{"logicalType":"uuid","type":"string"}},{"name":"total","type":{"type":"record","name":"Money","namespace":"shop","fields":[{"name":"amount","type":{"scale":2,"precision":9,"logicalType":"decimal","type":"bytes"}},{"name":"currency","type":{"type":"enum","name":"Currency","symbols":["EUR","USD"],"default":"EUR"}}]}},{"name":"tax","type":["null","shop.Money"],"default":null,"doc":"Absent if exempt"},{"name":"rate","type":"double","default":1,"aliases":["factor"],"owner":"billing"},{"name":"labels","type":{"type":"map","values":{"type":"string"}},"default":{}},{"name":"at","type":{"type":"long","logicalType":"timestamp-millis"},"order":"descending"}]}',
    // Go's Avro library prints the Parsing Canonical Form, plus logical types.
    '{"name":"shop.orders.Order","type":"record","fields":[{"name":"id","type":{"type":"string","logicalType":"uuid"}},{"name":"total","type":{"name":"shop.Money","type":"record","fields":[{"name":"amount","type":{"type":"bytes","logicalType":"decimal","precision":9,"scale":2}},{"name":"currency","type":{"name":"shop.Currency","type":"enum","symbols":["EUR","USD"]}}]}},{"name":"tax","type":["null","shop.Money"]},{"name":"rate","type":"double"},{"name":"labels","type":{"type":"map","values":"string"}},{"name":"at","type":{"type":"long","logicalType":"timestamp-millis"}}]}',
  ],
  [
    // Java, by reflection.
    '{"type":"record","name":"Customer","namespace":"C","fields":[{"name":"age","type":"int"},{"name":"credit","type":["null",{"type":"string","java-class":"java.math.BigDecimal"}],"default":null},{"name":"name","type":["null","string"],"default":null},{"name":"rank","type":{"type":"int","java-class":"java.lang.Short"}},{"name":"tags","type":["null",{"type":"array","items":"string","java-class":"java.util.List"}],"default":null}]}',
    // JavaScript, inferred from a message.
    '{"name":"Record2","type":"record","fields":[{"name":"id","type":"string"},{"name":"count","type":"int"},{"name":"rate","type":"float"},{"name":"tags","type":{"type":"array","items":"string"}},{"name":"total","type":{"name":"Record1","type":"record","fields":[{"name":"amount","type":"bytes"},{"name":"paid","type":"boolean"}]}},{"name":"note","type":"null"}]}',
    // Go, derived from a struct.
    '{"name":"Order","type":"record","fields":[{"name":"id","type":"string"},{"name":"total","type":{"name":"Money","type":"record","fields":[{"name":"cents","type":"long"}]}},{"name":"note","type":["null","string"]},{"name":"tags","type":{"type":"array","items":"string"}},{"name":"at","type":{"type":"long","logicalType":"timestamp-millis"}},{"name":"labels","type":{"type":"map","values":"string"}}]}',
  ],
  [
    // Java.
    '"string"',
    // Python.
    '{"type":"string"}',
  ],
];
