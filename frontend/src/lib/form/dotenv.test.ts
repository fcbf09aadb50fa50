import { parseDotenv } from './dotenv'

test('a file with a BOM, CRLF, comments and quotes is read', () => {
  const text = '\uFEFF# keys\r\nexport A=b=c#d # note\r\n\r\nKEY="one\r\ntwo\\n\\"" \r\nB = \'$x\\n\'\r\nEMPTY=\r\nBARE'
  expect(parseDotenv(text)).toEqual([
    ['A', 'b=c#d'],
    ['KEY', 'one\ntwo\n"'],
    ['B', '$x\\n'],
    ['EMPTY', ''],
    ['BARE', ''],
  ])
})

test.each(['A=1\nmy name=2', 'A=1\nB="open', '#\na.b=1'])('the faulty line of %j is named', (text) => {
  expect(parseDotenv(text)).toBe(2)
})
