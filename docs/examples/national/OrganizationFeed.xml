<OrganizationFeed xmlns="http://www.chiss.org.cn/rhin/2015" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">
 <organization>
  <statusCode value="Active"/>
  <extension>
   <name value="urn:xiangyi:licence-period"/>
   <value xsi:type="Period"><start value="2025-01-01"/><end value="2031-12-31"/></value>
  </extension>
  <identifier><system value="urn:oid:2.16.156.10011.1.5"/><value value="12990101000000019T"/></identifier>
  <name value="示范县人民医院"/>
 </organization>
</OrganizationFeed>
