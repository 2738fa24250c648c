package bellwether;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Adds {@link Broker#report()} to each failure in a JUnit 5 class that starts its own broker. The broker must be in a
 * field of the class, of a superclass or of an enclosing class. The report covers the time of the failed test.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ExtendWith(ReportExtension.OfFields.class)
public @interface ReportOnFailure {}
