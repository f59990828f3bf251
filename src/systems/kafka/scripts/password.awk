# Reads the bytes of a password as decimal numbers (od -tu1), and prints the properties file for kafka-configs.sh.
# The tool reads that file as Latin-1, and clients use UTF-8, so all characters are written as UTF-16 escapes.
# If the password is malformed, it prints the reason instead and exits with 1.

function fail(reason) {
  print reason
  exit 1
}

# Returns the code point at bytes[at], and advances `at` (RFC 3629).
function next_character(    code, more, least) {
  code = bytes[at++]
  if (code < 128) return code
  if (code < 192 || code > 244) fail("is not UTF-8")
  more = 1 + (code >= 224) + (code >= 240)
  least = LEAST[more]
  code %= FIRST_BYTE_VALUES[more]
  for (; more > 0; more--) {
    if (bytes[at] < 128 || bytes[at] >= 192) fail("is not UTF-8")
    code = code * 64 + bytes[at++] - 128
  }
  if (code < least || code > 1114111 || (code >= 55296 && code <= 57343)) fail("is not UTF-8")
  return code
}

function escape(code) {
  if (code < 65536) return "\\u" sprintf("%04x", code)
  return escape(55296 + int((code - 65536) / 1024)) escape(56320 + code % 1024)
}

BEGIN {
  split("128 2048 65536", LEAST)
  split("32 16 8", FIRST_BYTE_VALUES)
}
{ for (i = 1; i <= NF; i++) bytes[++count] = $i + 0 }
END {
  if (count == 0) fail("is empty")
  for (at = 1; at <= count; ) {
    code = next_character()
    # The tool rejects these line terminators of Java's regular expressions.
    if (code == 10 || code == 13 || code == 133 || code == 8232 || code == 8233) fail("contains a line break")
    if (code == 0) fail("contains a NUL byte")
    text = text escape(code)
  }
  print "SCRAM-SHA-512=password=" text
}
