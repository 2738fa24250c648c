/* Linked into the static binary, for the two things that otherwise depend on a dynamic glibc. */
#include <nss.h>
#include <string.h>
#include <sys/random.h>

#if !__GLIBC_PREREQ(2, 34)
#error "a static binary needs glibc 2.34 or newer to look up host names"
#endif

/* Host names come from /etc/hosts and DNS, which are built in. The plug-ins that a machine's nsswitch.conf names belong
 * to another glibc, and can crash this one. */
__attribute__((constructor)) static void use_built_in_lookups(void) { __nss_configure_lookup("hosts", "files dns"); }

/* A static program's dlsym finds nothing. The crate getrandom would then need /dev/random, which a chroot may lack. */
void *__wrap_dlsym(void *library, const char *name) {
    (void)library;
    return strcmp(name, "getrandom") == 0 ? (void *)getrandom : NULL;
}
