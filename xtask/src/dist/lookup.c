/* Makes a static glibc look up host names only in /etc/hosts and DNS, which it has built in since 2.34.
 *
 * Otherwise it loads the plug-ins that the machine's nsswitch.conf names. They belong to another glibc, and can crash it. */
#include <nss.h>

#if !__GLIBC_PREREQ(2, 34)
#error "a static binary needs glibc 2.34 or newer to look up host names"
#endif

__attribute__((constructor)) static void use_built_in_lookups(void) { __nss_configure_lookup("hosts", "files dns"); }
