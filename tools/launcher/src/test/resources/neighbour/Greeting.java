import jakarta.ejb.Stateless;
import jakarta.jms.JMSConnectionFactoryDefinition;

@Stateless
@JMSConnectionFactoryDefinition(name = "java:app/jms/factory", user = "ann", password = "Secret-17")
public class Greeting implements Pages.Greeter {
  @Override
  public String greet() {
    return "hello";
  }
}
