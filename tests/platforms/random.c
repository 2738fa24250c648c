/* Rust's standard library gets random numbers from bcryptprimitives.dll, which wine 8 lacks. This takes its place. */
#include <stddef.h>

/* RtlGenRandom, from advapi32.dll. */
unsigned char SystemFunction036(void *bytes, unsigned long length);

int ProcessPrng(void *bytes, size_t length) { return SystemFunction036(bytes, (unsigned long)length); }
