/**
 * `node --import ./names.mjs writer.mjs <program>`: writes ten times a second with a program from docs/clients, and
 * prints each result.
 */
const [, , program = ''] = process.argv;
const { send } = await import(program);

for (let number = 1; ; number += 1) {
  const key = `${program.split('/').at(-1)}:${number}`;
  void send('SET', key, String(number), 'PX', '600000').then(
    () => console.log(JSON.stringify({ key, at: Date.now() })),
    (error) => console.log(JSON.stringify({ key, at: Date.now(), error: String(error) })),
  );
  await new Promise((resolve) => setTimeout(resolve, 100));
}
