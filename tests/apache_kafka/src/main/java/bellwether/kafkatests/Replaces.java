package bellwether.kafkatests;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a static method that replaces the body of the method of the same name in another class. It has that method's
 * parameters, after the object itself unless that method is static.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Replaces {
    /** The name of the class. */
    String value();
}
