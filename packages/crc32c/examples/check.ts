import { crc32c, crc32cConcat } from "@chronik/crc32c";

const head = new TextEncoder().encode("1234");
const tail = new TextEncoder().encode("56789");

console.log(crc32c(new TextEncoder().encode("123456789")).toString(16)); // e3069283
console.log(crc32c(tail, crc32c(head)).toString(16)); // e3069283: continued from a seed
console.log(crc32cConcat(crc32c(head), crc32c(tail), tail.length).toString(16)); // e3069283: from CRCs
