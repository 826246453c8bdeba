<?xml version="1.0" encoding="UTF-8"?>
<!-- Pins HAPI HL7v2 for Hospital.java, which TestInteropHAPI in cloud/connect/hospital runs. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>xiangyi</groupId>
  <artifactId>interop-hl7</artifactId>
  <version>1</version>
  <dependencies>
    <dependency>
      <groupId>ca.uhn.hapi</groupId>
      <artifactId>hapi-structures-v251</artifactId>
      <version>2.6.0</version>
    </dependency>
  </dependencies>
</project>
