/** Publishes a sign-up event for a new user. */
async function signUp(producer, user) {
  await producer.send({ topic: "sign-ups", messages: [{ key: user.id, value: JSON.stringify(user) }] });
}

module.exports = { signUp };
