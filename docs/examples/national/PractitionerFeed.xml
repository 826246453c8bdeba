<PractitionerFeed xmlns="http://www.chiss.org.cn/rhin/2015" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">
 <practitioner>
  <statusCode value="Active"/>
  <extension><name value="urn:xiangyi:licence-period"/><value xsi:type="Period"><start value="2025-01-01"/></value></extension>
  <extension><name value="urn:xiangyi:organisation"/><value xsi:type="ID" value="12990101000000019T"/></extension>
  <identifier><system value="urn:oid:2.16.156.10011.1.4"/><value value="d01"/></identifier>
  <professionalTitle><code value="231"/><system value="urn:oid:2.16.156.10011.2.3.3.10"/></professionalTitle>
  <assignedPerson><name value="曾内科"/></assignedPerson>
 </practitioner>
</PractitionerFeed>
